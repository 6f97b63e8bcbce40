<?php
// Worker: one request to a shop, on Slim with Twig.
namespace App;

require 'Slim/autoload.php';
require 'Twig/autoload.php';
require __DIR__ . '/telemetry.php';

class Pages
{
    //+ public function health()
    //+ {
    //+     return 'ok';
    //+ }
    private function render(string $name, array $values): string
    {
        $templates = ['receipt' => '{{ order.total }}', 'basket' => '{{ id // size }}', 'greeting' => '{{ name|titel }}'];
        $twig = new \Twig\Environment(new \Twig\Loader\ArrayLoader($templates), ['strict_variables' => true]);
        return $twig->render($name, $values);
    }

    public function receipt()
    {
        // fault receipt: the template uses an undefined variable
        return $this->render('receipt', ['id' => getenv('ORDER_ID')]);
    }

    public function basket()
    {
        // fault basket: a division by zero in a template, through the same helper
        return $this->render('basket', ['id' => getenv('ORDER_ID'), 'size' => 0]);
    }

    public function greeting()
    {
        // fault greeting: a misspelled filter
        return $this->render('greeting', ['name' => getenv('CUSTOMER')]);
    }
}

$app = new \Slim\App(['errorHandler' => fn () => fn ($request, $response, $error) => record($error)]);
$app->getContainer()['phpErrorHandler'] = fn ($container) => $container['errorHandler'];
foreach (['receipt', 'basket', 'greeting'] as $page) {
    $app->get("/$page", [new Pages(), $page]);
}
// fault delivery: parses a name as a date, in a closure
$app->get('/delivery', fn () => new \DateTimeImmutable(getenv('CUSTOMER')));
// fault import: parses a name as JSON, in a closure
$app->get('/import', fn () => json_decode(getenv('CUSTOMER'), flags: JSON_THROW_ON_ERROR));
$request = \Slim\Http\Request::createFromEnvironment(\Slim\Http\Environment::mock(['REQUEST_URI' => "/$argv[1]"]));
$app->process($request, new \Slim\Http\Response());
