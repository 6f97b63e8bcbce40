// Server: orders, on ASP.NET Core MVC with System.Text.Json.
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

var builder = WebApplication.CreateBuilder();
builder.Logging.ClearProviders();
builder.Services.AddControllers();
var app = builder.Build();
//+ app.MapGet("/health", () => "ok");
app.Use(async (context, next) =>
{
    try { await next(context); } catch (Exception error) { Record(error); }
});
app.MapControllers();
// fault discount: a missing key, in a lambda
app.MapGet("/discount", () => new Dictionary<string, int>()[Setting("CUSTOMER")]);
app.Run("http://127.0.0.1:" + Setting("PORT"));

namespace Contoso.Orders
{
    public record Order(int Size);

    [Route("[action]")]
    public class OrdersController : ControllerBase
    {
        //+ public async Task<int> Count() => (await Decode("{}")).Size;
        static async Task<Order> Decode(string json)
        {
            await Task.Yield();
            return JsonSerializer.Deserialize<Order>(json);
        }

        // fault place: a name in a numeric field
        public async Task<Order> Place() => await Decode($$"""{"Size": "{{Setting("CUSTOMER")}}"}""");

        // fault amend: the object is not closed, through the same helper
        public async Task<Order> Amend() => await Decode($$"""{"Size": {{Setting("ORDER_ID")}} """);

        // fault latest: expects an element
        public Order Latest() => new List<Order>().First(order => order.Size > 0);

        // fault notify: a service that is not registered; the trace has no frame of the controller
        public string Notify([FromServices] IFormatProvider formats) => formats.ToString();
    }
}
