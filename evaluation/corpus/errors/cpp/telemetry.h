// The SDK records no exceptions. Applications add the type, what(), and a stack trace from the throw.
#define BOOST_STACKTRACE_USE_BACKTRACE
#include <dlfcn.h>

#include <boost/core/demangle.hpp>
#include <boost/stacktrace.hpp>
#include <cstdio>
#include <map>
#include <string>

namespace telemetry {
inline boost::stacktrace::stacktrace last_throw;

inline void print(const char* prefix, const std::string& text) {
  std::printf("%s\"", prefix);
  for (unsigned char c : text) std::printf("\\u%04x", c);
  std::printf("\"");
}

inline void record(const std::exception& error) {
  print("{\"exception.type\":", boost::core::demangle(typeid(error).name()));
  print(",\"exception.message\":", error.what());
  print(",\"exception.stacktrace\":", to_string(last_throw));
  std::puts("}");
}
}  // namespace telemetry

// Replaces the runtime's function, so that it also sees the exceptions of shared libraries.
extern "C" void on_throw(void* thrown, void* type, void (*destroy)(void*)) asm("__cxa_throw");
void on_throw(void* thrown, void* type, void (*destroy)(void*)) {
  telemetry::last_throw = boost::stacktrace::stacktrace(1, 100);
  reinterpret_cast<decltype(&on_throw)>(dlsym(RTLD_NEXT, "__cxa_throw"))(thrown, type, destroy);
}
