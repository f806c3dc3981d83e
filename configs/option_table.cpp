#include "configs/option_table.hpp"

#include <algorithm>
#include <forward_list>
#include <vector>

namespace jindou::configs {

namespace {

using namespace std::chrono_literals;
using option_sections::gib;
using option_sections::kib;
using option_sections::mib;

constexpr std::int64_t path_max = 4'095;  // PATH_MAX without the final zero
constexpr std::int64_t address_max = 300; // host name, brackets, port

constexpr std::string_view levels = "trace|debug|info|warn|error|off";
constexpr std::string_view room_levels = "|trace|debug|info|warn|error|off";

constexpr std::int64_t bound(std::int64_t x) {
  return x;
}

constexpr std::int64_t bound(duration x) {
  return x.count();
}

/// What `messages/options.def` declares.
struct declarations {
  declarations() {
    constexpr bool live = true;
    // clang-format off
#define JINDOU_OPTION(type, member, by_default, unit, min, max, ...)           \
  {{}, #member, unit, bound(min), bound(max),                                  \
   [](option_values& x) -> field { return &(x.*of).member; }, __VA_ARGS__},
    // clang-format on
#define JINDOU_SECTION(member, name, sentence, members)                        \
  {                                                                            \
    static constexpr auto of = &option_values::member;                         \
    static constexpr option rows[] = {members};                                \
    add({name, sentence}, rows);                                               \
  }
#include "messages/options.def"
#undef JINDOU_SECTION
#undef JINDOU_OPTION
  }

  void add(section part, std::span<const option> rows) {
    sections.push_back(part);
    for (auto x : rows) {
      auto& key = keys.emplace_front(x.name);
      std::replace(key.begin(), key.end(), '_', '-');
      x.section = part.name;
      x.name = key;
      table.push_back(x);
    }
  }

  std::vector<section> sections;
  std::vector<option> table;
  /// What the names in `table` point to.
  std::forward_list<std::string> keys;
};

const declarations& declared() {
  static const declarations all;
  return all;
}

} // namespace

std::span<const option> option_table() {
  return declared().table;
}

std::span<const section> section_table() {
  return declared().sections;
}

std::string full_name(const option& x) {
  return std::string{x.section} + "." + std::string{x.name};
}

const option* find_option(std::string_view name) {
  for (auto& x : option_table())
    if (full_name(x) == name)
      return &x;
  return nullptr;
}

} // namespace jindou::configs
