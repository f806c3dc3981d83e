#include "configs/src/wukongim/settings.hpp"

#include "configs/src/input/ini_reader.hpp"
#include "configs/src/parsers/scalar.hpp"
#include "messages/text/text_encoding.hpp"

#include <algorithm>
#include <yaml-cpp/yaml.h>

namespace jindou::configs::wk {

namespace {

/// The maximum total size of the settings in one file. The limit is needed
/// because YAML aliases let a short file expand to more values than fit in
/// memory.
constexpr std::size_t settings_bytes_max = 4 << 20;

/// Collects the settings of a YAML document. It reports errors by throwing
/// `YAML::Exception`, as yaml-cpp itself does.
class yaml_walker {
public:
  void take_map(const YAML::Node& map, const std::string& prefix,
                std::size_t depth, bool merged) {
    if (!map.IsMap() || depth > ini_depth_max)
      throw YAML::Exception{
        map.Mark(), "expected `key: value`, nested at most 8 levels deep"};
    count_bytes(map, 0);
    for (const auto& x : map) {
      auto key = prefix + x.first.Scalar();
      count_bytes(x.first, key.size());
      if (x.first.Scalar() == "<<")
        continue;
      if (x.second.IsMap())
        take_map(x.second, key + ".", depth + 1, merged);
      else if (!take(key, x.first.Mark().line + 1, x.second) && !merged)
        throw YAML::Exception{x.first.Mark(), key + " is set twice"};
    }
    if (auto others = map["<<"]; others && others.IsSequence())
      for (const auto& x : others)
        take_map(x, prefix, depth + 1, true);
    else if (others)
      take_map(others, prefix, depth + 1, true);
  }

  settings found;

private:
  bool take(const std::string& key, int line, const YAML::Node& value) {
    setting x{text_of(value), {origin::kind::file, key, {}, line}};
    if (value.IsSequence())
      x.is = setting::form::yaml_list;
    else if (value.Tag() != "!") // yaml-cpp gives this tag to quoted text.
      x.is = setting::form::yaml_scalar;
    return found.try_emplace(lower_case(key), std::move(x)).second;
  }

  std::string text_of(const YAML::Node& value) {
    auto res = value.Scalar();
    count_bytes(value, res.size());
    for (const auto& item : value) {
      count_bytes(value, item.Scalar().size());
      res += (res.empty() ? "" : " ") + item.Scalar();
    }
    return res;
  }

  void count_bytes(const YAML::Node& at, std::size_t bytes) {
    bytes_ += bytes + sizeof(setting);
    if (bytes_ > settings_bytes_max)
      throw YAML::Exception{at.Mark(), "the file has too many values"};
  }

  std::size_t bytes_ = 0;
};

/// Returns advice for a syntax error in this line of a wk.yaml, or "".
std::string likely_cause(std::string_view line) {
  if (line.starts_with('[') || line.contains(" = "))
    return ". If this is a TOML file of WuKongIM v3, name it with `--wukongim "
           "-config FILE`";
  if (line.contains('\t') && !line.starts_with("```"))
    return ". Replace tabs and no-break spaces with normal spaces";
  return paste_hint(line);
}

/// Returns the key that v2 looks up in the variable `name`. v2 reads only names
/// in capitals, so any other name gives a key that does not exist.
std::string key_of_variable(const std::string& name) {
  if (name.find_first_of("abcdefghijklmnopqrstuvwxyz.") != name.npos)
    return name;
  auto key = lower_case(name.substr(3));
  std::ranges::replace(key, '_', '.');
  return key;
}

} // namespace

std::string_view line_of(std::string_view text, int lines_before) {
  for (; lines_before > 0; --lines_before)
    text.remove_prefix(text.find('\n') + 1);
  return text.substr(0, text.find('\n'));
}

std::string paste_hint(std::string_view line) {
  if (line.starts_with("```"))
    return ". Remove the lines that start with ```";
  if (line.contains("\u00a0"))
    return ". Replace tabs and no-break spaces with normal spaces";
  if (line.contains("\u201c") || line.contains("\u201d"))
    return ". Replace the curly quotes with \"";
  return {};
}

result<settings, config_error> read_settings(std::string_view text,
                                             const std::string& path,
                                             const environment& variables) {
  auto plain = plain_lines(text);
  if (!plain)
    return config_error{path, plain.error().line, {}, plain.error().text};
  yaml_walker all;
  try {
    if (auto root = YAML::Load(*plain); !root.IsNull())
      all.take_map(root, "", 1, false);
  } catch (const YAML::Exception& e) {
    return config_error{.file = path,
                        .line = e.mark.line + 1,
                        .text
                        = e.msg + likely_cause(line_of(*plain, e.mark.line))};
  }
  // An empty string stays, because v2 reads it as false for a boolean.
  std::erase_if(all.found, [](const auto& x) {
    return x.second.text.empty() && x.second.is != setting::form::string;
  });
  for (auto& x : all.found)
    x.second.from.file = path;
  for (const auto& [name, value] : variables)
    if (name.starts_with("WK_") && !value.empty())
      all.found[key_of_variable(name)]
        = {value, {origin::kind::variable, name}};
  return std::move(all.found);
}

} // namespace jindou::configs::wk
