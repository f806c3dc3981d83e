#include "configs/src/table/option_table.hpp"

#include <algorithm>
#include <forward_list>
#include <numeric>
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

constexpr std::size_t key_bytes_max = 100; // longer ones are no typing error

std::string_view last_part(std::string_view key) {
  return key.substr(key.rfind('.') + 1); // npos + 1 is 0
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
  auto key = last_part(name);
  for (auto& x : option_table())
    if (x.name == key && full_name(x) == name)
      return &x;
  return nullptr;
}

/// Levenshtein distance, one row at a time.
std::size_t edits(std::string_view a, std::string_view b) {
  // The caller needs the exact number only up to `edits_max`.
  if (a.size() > b.size() + edits_max || b.size() > a.size() + edits_max)
    return edits_max + 1;
  std::vector<std::size_t> row(b.size() + 1);
  std::iota(row.begin(), row.end(), std::size_t{0});
  for (auto c : a) {
    auto diagonal = row[0]++;
    for (std::size_t j = 0; j < b.size(); ++j) {
      auto above = row[j + 1];
      auto change = diagonal + (c == b[j] ? 0 : 1);
      row[j + 1] = std::min({above + 1, row[j] + 1, change});
      diagonal = above;
    }
  }
  return row[b.size()];
}

std::string nearest_name(std::string_view key) {
  if (key.size() > key_bytes_max)
    return "";
  auto best = edits_max + 1;
  std::string found;
  for (auto& x : option_table()) {
    auto name = full_name(x);
    auto distance = edits(key, name);
    if (distance > edits_max && last_part(key) == x.name)
      distance = edits_max; // right name, wrong section
    if (distance < best) {
      best = distance;
      found = name;
    }
  }
  return found;
}

} // namespace jindou::configs
