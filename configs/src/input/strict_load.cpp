#include "configs/src/input/strict_load.hpp"

#include "configs/src/input/ini_reader.hpp"
#include "configs/src/table/option_table.hpp"
#include "configs/src/table/value.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>

namespace jindou::configs {

namespace {

using verdict = result<void, config_error>;

bool is_known_section(std::string_view name) {
  auto all = section_table();
  return name.empty() || std::any_of(all.begin(), all.end(), [name](auto& x) {
           return x.name == name;
         });
}

/// Longest part of a key that a message repeats.
constexpr std::size_t shown_bytes_max = 60;

std::string shown(const std::string& key) {
  return "'" + key.substr(0, shown_bytes_max) + "'";
}

config_error unknown_key(const std::string& key) {
  auto text = "unknown key " + shown(key);
  if (auto near = nearest_name(key); !near.empty())
    text += ", did you mean '" + near + "'?";
  return {.key = key, .text = std::move(text)};
}

config_error unknown_section(const std::string& name) {
  auto text = "unknown section " + shown(name) + ". The sections are:";
  for (auto& x : section_table())
    text += " " + std::string{x.name};
  return {.key = name, .text = std::move(text)};
}

/// Takes one entry after the other.
class loader {
public:
  explicit loader(options& target) : target_(target) {
    // nop
  }

  void take(const ini_entry& x) {
    auto good = x.is_section ? take_section(x.key) : take_value(x);
    if (good || report.errors.size() == errors_max)
      return;
    auto found = good.error();
    found.line = x.line;
    report.errors.push_back(std::move(found));
  }

  load_report report;

private:
  static verdict take_section(const std::string& name) {
    if (is_known_section(name))
      return {};
    return unknown_section(name);
  }

  verdict take_value(const ini_entry& x) {
    auto known = find_option(x.key);
    if (known == nullptr)
      return unknown_key(x.key);
    auto [first, added] = report.lines.emplace(x.key, x.line);
    if (!added)
      return config_error{.key = x.key,
                          .text = x.key + " was already set in line "
                                  + std::to_string(first->second)};
    return assign(*known, x.value, target_);
  }

  options& target_;
};

} // namespace

result<std::string, config_error> read_file(const std::string& name) {
  return read_file(name, ini_bytes_max);
}

result<std::string, config_error> read_file(const std::string& name,
                                            std::size_t bytes_max) {
  std::error_code code;
  if (!std::filesystem::is_regular_file(name, code))
    return config_error{.text = code ? code.message() : "not a regular file"};
  std::ifstream in{name, std::ios::binary};
  std::string text(bytes_max + 1, '\0'); // one more shows what is too long
  in.read(text.data(), static_cast<std::streamsize>(text.size()));
  if (in.bad() || !in.is_open())
    return config_error{.text = "cannot be read"};
  text.resize(static_cast<std::size_t>(in.gcount()));
  return text;
}

load_report strict_load(std::string_view text, const std::string& file,
                        options& target) {
  loader all{target};
  if (auto entries = read_ini_text(text); entries)
    for (auto& x : *entries)
      all.take(x);
  else
    all.report.errors.push_back(entries.error());
  for (auto& x : all.report.errors)
    x.file = file;
  return std::move(all.report);
}

load_report strict_load_file(const std::string& name, options& target) {
  auto text = read_file(name);
  if (text)
    return strict_load(*text, name, target);
  load_report report;
  report.errors.push_back(text.error());
  report.errors.back().file = name;
  return report;
}

} // namespace jindou::configs
