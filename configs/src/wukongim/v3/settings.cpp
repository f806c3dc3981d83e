#include "configs/src/wukongim/v3/settings.hpp"

#include "configs/src/input/ini_reader.hpp"
#include "configs/src/parsers/scalar.hpp"
#include "messages/basics/try.hpp"
#include "messages/text/text_encoding.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

// The parser comes from the shared library, so that it is not compiled here.
#define TOML_HEADER_ONLY 0
#define TOML_SHARED_LIB 1
#include <toml++/toml.h>

namespace jindou::configs::wk::v3 {

namespace {

/// The variables whose names do not follow from the paths of their settings.
constexpr std::pair<std::string_view, std::string_view> irregular_variables[]{
  {"WK_EXTERNAL_TCPADDR", "api.external_tcp_addr"},
  {"WK_EXTERNAL_WSADDR", "api.external_ws_addr"},
  {"WK_EXTERNAL_WSSADDR", "api.external_wss_addr"},
  {"WK_METRICS_ENABLE", "observability.metrics_enable"},
  {"WK_DEBUG_API_ENABLE", "observability.debug_api_enable"},
};

std::string_view path_of_variable(std::string_view name) {
  for (const auto& [variable, path] : irregular_variables)
    if (variable == name)
      return path;
  return name.substr(3);
}

std::string text_of_value(const toml::node& x) {
  if (const auto* text = x.as_string())
    return without_white_space(text->get());
  std::ostringstream out;
  out << toml::json_formatter{x};
  return std::move(out).str();
}

/// Adds the values of a table and of its subtables.
result<void, config_error> take_table(const toml::table& table,
                                      const origin& parent, std::size_t depth,
                                      settings& to) {
  for (const auto& [key, value] : table) {
    auto from = parent;
    from.name.append(depth == 1 ? "" : ".").append(key.str());
    from.line = static_cast<int>(value.source().begin.line);
    if (depth > ini_depth_max)
      return located({.text = "a key can have at most 8 levels"}, from);
    if (const auto* inner = value.as_table()) {
      TRY(take_table(*inner, from, depth + 1, to));
      continue;
    }
    const setting x{text_of_value(value), from};
    if (!to.try_emplace(key_of(from.name), x).second)
      return located({.text = "this setting is set twice"}, from);
  }
  return {};
}

result<toml::table, config_error> parse_toml(std::string_view text,
                                             const std::string& path) {
  const auto plain = plain_lines(text);
  if (!plain)
    return config_error{path, plain.error().line, {}, plain.error().text};
  try {
    return toml::parse(*plain);
  } catch (const toml::parse_error& e) {
    const auto line = static_cast<int>(e.source().begin.line);
    return config_error{.file = path,
                        .line = line,
                        .text = std::string{e.description()}
                                + paste_hint(line_of(*plain, line - 1))};
  }
}

} // namespace

std::string key_of(std::string_view path) {
  auto key = lower_case(path);
  std::ranges::replace(key, '.', '_');
  return key;
}

result<settings, config_error> read_settings(std::string_view text,
                                             const std::string& path,
                                             const environment& variables) {
  TRY(root, parse_toml(text, path));
  settings res;
  TRY(take_table(root, {.is = origin::kind::file, .file = path}, 1, res));
  for (const auto& [name, value] : variables)
    if (name.starts_with("WK_"))
      res[key_of(path_of_variable(name))]
        = {without_white_space(value), {origin::kind::variable, name}};
  std::erase_if(res, [](const auto& x) { return x.second.text.empty(); });
  return res;
}

} // namespace jindou::configs::wk::v3
