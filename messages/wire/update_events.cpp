#include "messages/wire/update_events.hpp"

#include "messages/wire/json/json_reader.hpp"

#include <cstddef>
#include <utility>

namespace jindou::wire::update_events {

namespace {

/// The same limit as in WuKongIM v3.
constexpr std::size_t opt_in_bytes_max = 128;

/// Finds the boolean member `enabled` of the outermost object.
class opt_in_listener final : public json_listener {
public:
  std::optional<bool> enabled;

  bool null() override {
    return take({});
  }

  bool truth(bool x) override {
    return take(x);
  }

  bool number(std::string_view) override {
    return take({});
  }

  bool text(std::string_view) override {
    return take({});
  }

  bool begin_object() override {
    ++depth_;
    return take({});
  }

  bool name(std::string_view x) override {
    named_ = depth_ == 1 && x == "enabled";
    return true;
  }

  bool begin_array() override {
    return begin_object();
  }

  bool end() override {
    --depth_;
    return true;
  }

private:
  bool take(std::optional<bool> value) {
    if (std::exchange(named_, false))
      enabled = value;
    return true;
  }

  std::size_t depth_ = 0;
  bool named_ = false;
};

} // namespace

std::optional<bool> opt_in_of(const event_frame& x) {
  if (x.type != enable || x.data.size() > opt_in_bytes_max)
    return std::nullopt;
  opt_in_listener found;
  auto read = read_json(x.data, found);
  if (read.is != json_extent::verdict::good
      || x.data.find_first_not_of(" \t\r\n", read.at) != std::string_view::npos)
    return std::nullopt;
  return found.enabled;
}

event_frame ready_frame(bool enabled) {
  event_frame res;
  res.type = ready;
  res.data = enabled ? R"({"enabled":true})" : R"({"enabled":false})";
  return res;
}

} // namespace jindou::wire::update_events
