#include "configs/src/logging/log_format.hpp"

#include "messages/system/time.hpp"
#include "messages/text/visible_text.hpp"

#include <spdlog/common.h>
#include <spdlog/details/log_msg.h>

#include <array>
#include <cstdio>
#include <cstdlib>
#include <sys/stat.h>
#include <unistd.h>

namespace jindou::configs {

namespace {

std::string utc(std::chrono::system_clock::time_point time) {
  return timestamp_text(time.time_since_epoch() / std::chrono::milliseconds{1});
}

void append_member(std::string& out, std::string_view name,
                   std::string_view text) {
  out += out.empty() ? "{\"" : ",\"";
  out += name;
  out += "\":\"";
  append_visible(out, text, line_kind::json);
  out += '"';
}

/// Returns `kebab-id` of `[kebab-id] ...`, or nothing.
std::string_view leading_id(std::string_view message) {
  auto legal = "abcdefghijklmnopqrstuvwxyz0123456789-";
  auto end = message.find(']');
  if (message.empty() || message.front() != '[' || end == message.npos)
    return {};
  auto id = message.substr(1, end - 1);
  return id.find_first_not_of(legal) == id.npos ? id : std::string_view{};
}

/// As `sd-daemon.h` numbers them.
std::string_view priority_of(spdlog::level::level_enum level) {
  switch (level) {
  case spdlog::level::critical:
    return "<2>";
  case spdlog::level::err:
    return "<3>";
  case spdlog::level::warn:
    return "<4>";
  case spdlog::level::info:
    return "<6>";
  default:
    return "<7>";
  }
}

class line_formatter : public spdlog::formatter {
public:
  line_formatter(bool json, bool for_journal)
      : json_(json), for_journal_(for_journal) {
    // nop
  }

  void format(const spdlog::details::log_msg& msg,
              spdlog::memory_buf_t& out) override {
    auto view = [](spdlog::string_view_t x) {
      return std::string_view{x.data(), x.size()};
    };
    log_line line{msg.time, view(spdlog::level::to_string_view(msg.level)),
                  view(msg.logger_name), view(msg.payload)};
    auto text = json_ ? json_line(line) : text_line(line);
    if (for_journal_)
      text.insert(0, priority_of(msg.level));
    out.append(text.data(), text.data() + text.size());
  }

  std::unique_ptr<spdlog::formatter> clone() const override {
    return std::make_unique<line_formatter>(json_, for_journal_);
  }

private:
  bool json_;
  bool for_journal_;
};

} // namespace

std::string text_line(const log_line& x) {
  constexpr std::size_t level_width = 8; // "critical"
  auto out = utc(x.time) + " " + std::string{x.level};
  out.append(level_width - std::min(level_width, x.level.size()) + 1, ' ');
  append_visible(out, x.room);
  out += ' ';
  append_visible(out, x.message);
  return out + "\n";
}

std::string json_line(const log_line& x) {
  std::string out;
  append_member(out, "time", utc(x.time));
  append_member(out, "level", x.level);
  append_member(out, "room", x.room);
  auto message = x.message;
  if (auto id = leading_id(message); !id.empty()) {
    append_member(out, "id", id);
    message.remove_prefix(id.size() + 2);
    if (!message.empty() && message.front() == ' ')
      message.remove_prefix(1);
  }
  append_member(out, "message", message);
  return out + "}\n";
}

std::unique_ptr<spdlog::formatter> make_formatter(bool json, bool for_journal) {
  return std::make_unique<line_formatter>(json, for_journal);
}

bool is_journal(int fd) {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): nobody sets the environment
  const auto* stream = std::getenv("JOURNAL_STREAM");
  struct stat now{};
  return stream != nullptr && ::fstat(fd, &now) == 0
         && stream
              == std::to_string(now.st_dev) + ":" + std::to_string(now.st_ino);
}

std::string as_errors(std::string_view lines) {
  if (!is_journal(STDERR_FILENO))
    return std::string{lines};
  std::string out;
  while (!lines.empty()) {
    auto end = std::min(lines.find('\n'), lines.size() - 1) + 1;
    out += priority_of(spdlog::level::err);
    out += lines.substr(0, end);
    lines.remove_prefix(end);
  }
  return out;
}

} // namespace jindou::configs
