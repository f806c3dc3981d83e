#include "configs/wk_settings.hpp"

#include "configs/ini_reader.hpp"
#include "configs/scalar.hpp"

#include <yaml-cpp/yaml.h>

namespace jindou::configs {

namespace {

/// The maximum total size of the settings in one file. The limit is needed
/// because YAML aliases let a short file expand to more values than fit in
/// memory.
constexpr std::size_t wk_bytes_max = 4 << 20;

/// Collects the settings of a YAML document. It reports errors by throwing
/// `YAML::Exception`, as yaml-cpp itself does.
class wk_walker {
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
      else if (!take({key, text_of(x.second), x.first.Mark().line + 1})
               && !merged)
        throw YAML::Exception{x.first.Mark(), key + " is set twice"};
    }
    if (auto others = map["<<"]; others && others.IsSequence())
      for (const auto& x : others)
        take_map(x, prefix, depth + 1, true);
    else if (others)
      take_map(others, prefix, depth + 1, true);
  }

  wk_settings found;

private:
  bool take(const wk_setting& x) {
    return found.try_emplace(lower_case(x.key), x).second;
  }

  std::string text_of(const YAML::Node& value) {
    auto res = value.Scalar();
    count_bytes(value, res.size());
    for (const auto& item : value) {
      count_bytes(value, item.Scalar().size());
      res += (res.empty() ? "" : ",") + item.Scalar();
    }
    return res;
  }

  void count_bytes(const YAML::Node& at, std::size_t bytes) {
    bytes_ += bytes + sizeof(wk_setting);
    if (bytes_ > wk_bytes_max)
      throw YAML::Exception{at.Mark(), "the file has too many values"};
  }

  std::size_t bytes_ = 0;
};

/// Returns a hint if the line with a syntax error contains a typical leftover
/// of copy and paste: a Markdown fence, a tab or a no-break space. Otherwise
/// returns an empty string.
std::string likely_cause(std::string_view text, int lines_before) {
  for (; lines_before > 0; --lines_before)
    text.remove_prefix(text.find('\n') + 1);
  auto line = text.substr(0, text.find('\n'));
  if (line.starts_with("```"))
    return ". Remove the lines that start with ```";
  if (line.find('\t') != line.npos || line.find("\u00a0") != line.npos)
    return ". Replace tabs and no-break spaces with normal spaces";
  return {};
}

} // namespace

result<wk_settings, config_error> read_wk_settings(std::string_view text) {
  auto plain = plain_lines(text);
  if (!plain)
    return plain.error();
  wk_walker all;
  try {
    if (auto root = YAML::Load(*plain); !root.IsNull())
      all.take_map(root, "", 1, false);
  } catch (const YAML::Exception& e) {
    return config_error{.line = e.mark.line + 1,
                        .text = e.msg + likely_cause(*plain, e.mark.line)};
  }
  std::erase_if(all.found, [](auto& x) { return x.second.text.empty(); });
  return std::move(all.found);
}

} // namespace jindou::configs
