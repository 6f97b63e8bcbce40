global using System;
global using System.Collections.Generic;
global using System.Linq;
global using System.Threading.Tasks;
global using static Telemetry;
using System.Diagnostics;
using System.Text.Json;

// Records an exception with the runtime's tracing API, and prints the attributes of the event.
static class Telemetry
{
    public static string Setting(string name) => Environment.GetEnvironmentVariable(name);

    public static void Record(Exception error) => Console.WriteLine(
        JsonSerializer.Serialize(new Activity("request").AddException(error).Events.First().Tags.ToDictionary()));
}
