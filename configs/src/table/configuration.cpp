#include "configs/src/table/configuration.hpp"

#include "configs/src/table/value.hpp"
#include "messages/text/visible_text.hpp"

namespace jindou::configs {

std::string to_string(const origin& x) {
  if (x.is == origin::kind::wukongim_default)
    return "default of the compatibility mode";
  if (x.is == origin::kind::public_url)
    return "default with node.public-url";
  if (x.is == origin::kind::variable)
    return visible("environment " + x.name);
  if (x.is == origin::kind::flag)
    return "flag --" + x.name;
  return visible("file " + x.file + ":" + std::to_string(x.line)
                 + (x.name.empty() ? "" : " (" + x.name + ")"));
}

config_error located(config_error x, const origin& from) {
  if (from.is == origin::kind::variable)
    x.file = from.name;
  if (from.is == origin::kind::wukongim_default
      || from.is == origin::kind::public_url)
    x.file = to_string(from);
  if (from.is == origin::kind::file) {
    x.file = from.file;
    x.line = from.line;
    if (!from.name.empty())
      x.text = from.name + ": " + x.text;
  }
  return x;
}

void configuration::apply(std::span<const assignment> all) {
  for (const auto& x : all) {
    origins[full_name(*x.to)] = x.from;
    if (auto done = assign_text(*x.to, x.text, values); !done)
      errors.push_back(located(done.error(), x.from));
  }
}

bool configuration::is_given(const std::string& key) const {
  const auto i = origins.find(key);
  return i != origins.end() && i->second.is != origin::kind::wukongim_default
         && i->second.is != origin::kind::public_url;
}

} // namespace jindou::configs
