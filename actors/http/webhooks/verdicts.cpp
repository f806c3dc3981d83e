#include "actors/http/webhooks/verdicts.hpp"

#include "messages/wire/json_reader.hpp"

#include <utility>

namespace jindou::actors::webhooks {

namespace {

struct verdict_list final : wire::json_listener {
  bool truth(bool x) override {
    found.push_back(x ? errc::none : errc::vetoed);
    return open;
  }

  bool begin_array() override {
    return !std::exchange(open, true);
  }

  // clang-format off
  bool end() override { return true; }
  bool null() override { return false; }
  bool number(std::string_view) override { return false; }
  bool text(std::string_view) override { return false; }
  bool begin_object() override { return false; }
  bool name(std::string_view) override { return false; }
  // clang-format on

  std::vector<errc> found;
  bool open = false;
};

} // namespace

std::optional<std::vector<errc>> read_verdicts(std::string_view body,
                                               std::size_t count) {
  verdict_list list;
  if (wire::read_json(body, list).is != wire::json_extent::verdict::good
      || list.found.size() != count)
    return std::nullopt;
  return std::move(list.found);
}

} // namespace jindou::actors::webhooks
