// Worker: loads risk limits, with yaml-cpp and std::async.
#include <yaml-cpp/yaml.h>

#include <future>

#include "telemetry.h"

namespace risk {
//+ bool is_valid(const std::string& text) {
//+   return YAML::Load(text).IsMap();
//+ }
// fault limit: a name in a numeric field
int limit(const std::string& customer) { return YAML::Load("limit: " + customer)["limit"].as<int>(); }

// fault margin: the same in another function
int margin(const std::string& customer) { return YAML::Load("margin: " + customer)["margin"].as<int>(); }

// fault desks: the list is not closed
int desks(const std::string& customer) { return YAML::Load("desks: [" + customer).size(); }

// fault history: a missing file
int history(const std::string& customer) { return YAML::LoadFile("history/" + customer + ".yaml").size(); }

int level(const std::string& customer) {
  // fault level: an index out of range, on another thread
  auto task = std::async(std::launch::async, [&] { return customer.at(std::stoi(getenv("ORDER_ID"))); });
  return task.get();
}
}  // namespace risk

int main(int, char** arguments) {
  using namespace risk;
  std::map<std::string, int (*)(const std::string&)> jobs{
      {"limit", limit}, {"margin", margin}, {"desks", desks}, {"history", history}, {"level", level}};
  try {
    return jobs[arguments[1]](getenv("CUSTOMER"));
  } catch (const std::exception& error) {
    telemetry::record(error);
  }
}
