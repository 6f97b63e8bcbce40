// Worker: shipping, with HttpClient and LINQ to XML.
using System.Net.Http;
using System.Xml.Linq;

namespace Fabrikam.Shipping;

class Carrier
{
    //+ static async Task Health() => await Get("UPSTREAM_PORT", "200/ok");
    static async Task<string> Get(string port, string path)
    {
        try
        {
            return await new HttpClient().GetStringAsync($"http://127.0.0.1:{Setting(port)}/{path}");
        }
        catch (HttpRequestException error)
        {
            throw new InvalidOperationException($"carrier failed for {Setting("CUSTOMER")}", error);
        }
    }

    // fault label: a wrong path, wrapped
    static async Task Label() => await Get("UPSTREAM_PORT", "404/labels/" + Setting("ORDER_ID"));

    // fault track: another wrong path, with the same type and message
    static async Task Track() => await Get("UPSTREAM_PORT", "404/parcels/" + Setting("ORDER_ID"));

    // fault pickup: a wrong port, through the same helper
    static async Task Pickup() => await Get("CLOSED_PORT", "pickups");

    // fault zones: the response is not XML
    static async Task Zones() => XDocument.Parse(await Get("UPSTREAM_PORT", "200/" + Setting("CUSTOMER")));

    // fault weight: a missing attribute
    static Task Weight() => Task.Run(() => new XElement("parcel").Attribute("weight").Value);

    static async Task Main(string[] arguments)
    {
        try
        {
            await (arguments[0] switch { "label" => Label(), "track" => Track(), "pickup" => Pickup(), "zones" => Zones(), _ => Weight() });
        }
        catch (Exception error)
        {
            Record(error);
        }
    }
}
