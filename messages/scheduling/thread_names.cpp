#include "messages/scheduling/thread_names.hpp"

#include <caf/actor_system_config.hpp>
#include <caf/thread_hook.hpp>

#include <array>
#include <pthread.h>
#include <string_view>
#include <utility>

namespace jindou::scheduling {

namespace {

/// CAF 0.17 calls its workers `caf.multiplexer` too. The printer is the only
/// detached actor that CAF spawns in our systems.
const char* job_of_caf_thread(std::string_view name) {
  if (name == "caf.multiplexer")
    return "-worker";
  if (name == "caf.clock")
    return "-clock";
  return name == "caf.logger" ? "-logger" : "-printer";
}

class caf_thread_namer final : public caf::thread_hook {
public:
  explicit caf_thread_namer(std::string prefix) : prefix_(std::move(prefix)) {
    // nop
  }

  void init(caf::actor_system&) override {
    // nop
  }

  void thread_started() override {
    std::array<char, 16> given{};
    pthread_getname_np(pthread_self(), given.data(), given.size());
    name_this_thread((prefix_ + job_of_caf_thread(given.data())).c_str());
  }

  void thread_terminates() override {
    // nop
  }

private:
  const std::string prefix_;
};

} // namespace

void name_this_thread(const char* name) {
  pthread_setname_np(pthread_self(), name);
}

void name_caf_threads(caf::actor_system_config& of, std::string prefix) {
  of.add_thread_hook<caf_thread_namer>(std::move(prefix));
}

} // namespace jindou::scheduling
