// Worker: an order gateway, with nlohmann/json.
#include <nlohmann/json.hpp>

#include "telemetry.h"

namespace gateway {
using nlohmann::json;

//+ bool is_empty(const json& order) {
//+   return order.empty();
//+ }
template <typename T>
T field(const json& order, const char* name) {
  return order.at(name).get<T>();
}

// fault price: a missing field
int price(const json& order) { return field<int>(order, "price") * 100; }

// fault venue: another missing field, through the same helper
int venue(const json& order) { return field<int>(order, "venue") + 1; }

// fault account: a field of another type
int account(const json& order) { return field<int>(order, "customer") % 16; }

// fault legs: parses a name as JSON
int legs(const json& order) { return json::parse(field<std::string>(order, "customer")).size(); }

// fault size: parses a name as a number
int size(const json& order) { return std::stoi(field<std::string>(order, "customer")); }
}  // namespace gateway

int main(int, char** arguments) {
  using namespace gateway;
  std::map<std::string, int (*)(const json&)> jobs{
      {"price", price}, {"venue", venue}, {"account", account}, {"legs", legs}, {"size", gateway::size}};
  try {
    return jobs[arguments[1]]({{"id", getenv("ORDER_ID")}, {"customer", getenv("CUSTOMER")}});
  } catch (const std::exception& error) {
    telemetry::record(error);
  }
}
