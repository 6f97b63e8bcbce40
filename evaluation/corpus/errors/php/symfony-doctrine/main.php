<?php
// Worker: a ledger, on Symfony Console with Doctrine DBAL and PostgreSQL.
namespace Northbank\Ledger;

use Symfony\Component\Console;

require 'Doctrine/DBAL/autoload.php';
require 'Symfony/Component/Console/autoload.php';
require __DIR__ . '/telemetry.php';

class Ledger
{
    //+ public function health()
    //+ {
    //+     $this->write('select 1');
    //+ }
    private function write(string $sql, ...$values): void
    {
        $parameters = ['driver' => 'pdo_pgsql', 'host' => '127.0.0.1', 'port' => getenv('DATABASE_PORT'), 'user' => 'shop'];
        \Doctrine\DBAL\DriverManager::getConnection($parameters + ['dbname' => 'postgres'])
            ->transactional(fn ($connection) => $connection->executeStatement($sql, $values));
    }

    public function book($id, $customer)
    {
        // fault book: the ID is used twice
        $this->write('insert into orders values (?, ?, 1)', $id, $customer);
    }

    public function reverse($id)
    {
        // fault reverse: a negative total, through the same helper
        $this->write('update orders set total = -total where id = ?', $id);
    }

    public function close($id, $customer)
    {
        // fault close: a name in place of the ID
        $this->write('delete from orders where id = ?', $customer);
    }

    public function round($id, $customer)
    {
        // fault round: an argument of the wrong type
        return intdiv($customer, 100);
    }

    public function notify($id)
    {
        // fault notify: a call on null
        return ([][$id] ?? null)->send();
    }
}

$application = new Console\Application();
$application->setCatchExceptions(false);
$application->register($argv[1])->setCode(fn () => (new Ledger())->{$argv[1]}(getenv('ORDER_ID'), getenv('CUSTOMER')));
try {
    $application->run();
} catch (\Throwable $error) {
    record($error);
}
