#include "actors/inspection/history/recent_log.hpp"

#include <spdlog/sinks/sink.h>
#include <spdlog/spdlog.h>

#include <chrono>
#include <memory>
#include <mutex>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// True if lines of this event can quote the configuration file or the
/// environment. A mistyped secret is not recognised as one there, and the role
/// `look` must not see it.
bool quotes_configuration(std::string_view event) {
  return event == "config-warning" || event == "node-reload-failed"
         || event == "option-doubtful";
}

class recent_sink final : public spdlog::sinks::sink {
public:
  void log(const spdlog::details::log_msg& x) override {
    using std::chrono::milliseconds;
    const auto level = spdlog::level::to_string_view(x.level);
    const std::lock_guard guard{mutex_};
    kept_.add(x.time.time_since_epoch() / milliseconds{1},
              {level.data(), level.size()},
              {x.payload.data(), x.payload.size()});
  }

  void flush() override {
    // nop
  }

  void set_pattern(const std::string&) override {
    // nop
  }

  void set_formatter(std::unique_ptr<spdlog::formatter>) override {
    // nop
  }

  std::deque<recent_line> lines() {
    const std::lock_guard guard{mutex_};
    return kept_.lines();
  }

private:
  std::mutex mutex_;
  recent_log kept_;
};

const std::shared_ptr<recent_sink>& sink_of_process() {
  static const auto res = std::make_shared<recent_sink>();
  return res;
}

} // namespace

void recent_log::add(std::int64_t at_ms, std::string_view level,
                     std::string_view message) {
  std::string_view event;
  if (const auto end = message.find("] ");
      message.starts_with('[') && end < 64) {
    event = message.substr(1, end - 1);
    message.remove_prefix(end + 2);
  }
  if (quotes_configuration(event))
    message = "The text is only in the log, because it can quote the "
              "configuration.";
  if (lines_.size() == lines_max)
    lines_.pop_front();
  lines_.push_back({at_ms, ++last_no_, std::string{level}, std::string{event},
                    std::string{message.substr(0, text_bytes_max)}});
}

void keep_recent_lines() {
  sink_of_process()->set_level(spdlog::level::warn);
  spdlog::apply_all([](const std::shared_ptr<spdlog::logger>& x) {
    x->sinks().push_back(sink_of_process());
  });
}

std::deque<recent_line> recent_warnings() {
  return sink_of_process()->lines();
}

} // namespace jindou::actors::inspection
