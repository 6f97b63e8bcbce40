<?php
// Worker: a synchronization job, with Laravel's query builder and Guzzle.
namespace App\Jobs;

use Illuminate\Database\Capsule\Manager as DB;

require 'GuzzleHttp/autoload.php';
require 'Illuminate/Database/autoload.php';
require __DIR__ . '/telemetry.php';

class Sync
{
    //+ public function health()
    //+ {
    //+     $this->fetch('UPSTREAM_PORT', '200/ok');
    //+ }
    private function fetch(string $port, string $path)
    {
        try {
            return (new \GuzzleHttp\Client())->getAsync('http://127.0.0.1:' . getenv($port) . "/$path")->wait();
        } catch (\Exception $error) {
            throw new \RuntimeException('sync failed for ' . getenv('CUSTOMER'), 0, $error);
        }
    }

    public function stock($id)
    {
        // fault stock: a wrong path, wrapped
        $this->fetch('UPSTREAM_PORT', "404/stock/$id");
    }

    public function prices($id)
    {
        // fault prices: another wrong path, through the same helper
        $this->fetch('UPSTREAM_PORT', "404/prices/$id");
    }

    public function rates()
    {
        // fault rates: a wrong port
        $this->fetch('CLOSED_PORT', 'rates');
    }

    public function baskets($id)
    {
        // fault baskets: a missing table
        DB::table('baskets')->where('id', $id)->first();
    }

    public function coupons()
    {
        // fault coupons: another missing table
        DB::table('coupons')->where('customer', getenv('CUSTOMER'))->first();
    }
}

$database = new DB();
$database->addConnection(['driver' => 'sqlite', 'database' => ':memory:']);
$database->setAsGlobal();
try {
    (new Sync())->{$argv[1]}(getenv('ORDER_ID'));
} catch (\Throwable $error) {
    record($error);
}
