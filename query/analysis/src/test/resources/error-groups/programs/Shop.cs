using System;
using System.Collections.Generic;
using System.Linq;
using System.Threading.Tasks;

namespace Shop;

static class Orders
{
    static void Require(bool isValid, string message)
    {
        if (!isValid) throw new ArgumentException(message);
    }

    static void CheckQuantity(int order) => Require(false, $"order {order} is invalid");

    static void CheckAccount(int order) => Require(false, $"order {order} is invalid");

    static void Parse(int order)
    {
        try
        {
            int.Parse($"x{order}");
        }
        catch (FormatException e)
        {
            throw new InvalidOperationException($"cannot read order {order}", e);
        }
    }

    static int Total(int order) => new[] { 0 }.Select(line => order / line).Sum();

    static string Price(int order)
    {
        string Find(Dictionary<int, string> prices) => prices[order];
        return Find(new());
    }

    static async Task Post(int order)
    {
        await Task.Yield();
        throw new TimeoutException($"ledger did not accept order {order}");
    }

    static async Task Handle(string fault, int order)
    {
        switch (fault)
        {
            case "quantity": CheckQuantity(order); break;
            case "account": CheckAccount(order); break;
            case "wrapped": Parse(order); break;
            case "lambda": Total(order); break;
            case "local": Price(order); break;
            case "awaited": await Post(order); break;
            default: Task.Run(() => new List<int>()[order]).Wait(); break;
        }
    }

    static async Task Serve(string fault, int order) => await Handle(fault, order);

    static async Task Main(string[] orders)
    {
        foreach (var fault in "quantity account wrapped lambda local awaited aggregate".Split())
        {
            foreach (var order in orders)
            {
                try
                {
                    await Serve(fault, int.Parse(order));
                }
                catch (Exception e)
                {
                    Console.WriteLine($"#### {fault}\n{e.GetType()}\n{e.Message}\n{e}");
                }
            }
        }
    }
}
