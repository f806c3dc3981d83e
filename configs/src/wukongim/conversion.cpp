#include "configs/src/wukongim/conversion.hpp"

#include "configs/src/table/value.hpp"
#include "configs/src/wukongim/translation.hpp"
#include "messages/basics/try.hpp"
#include "messages/text/visible_text.hpp"

#include <utility>

namespace jindou::configs::wk {

namespace {

/// Returns the notes on what the operator has to do by hand.
std::vector<note> manual_steps(const translation& v2, const options& values) {
  std::vector<note> res;
  if (auto fits = validate(values); !fits)
    res.push_back({fits.error().text, true});
  if (!values.http.manager_token.empty())
    res.push_back({"the manager token is left out. Write it to the file "
                   "manager.token in node.data-dir, with mode 600, or set "
                   "JINDOU_HTTP_MANAGER_TOKEN",
                   true});
  if (v2.seed)
    res.push_back({v2.seed->from.name
                     + " has no effect: a node joins a cluster only if "
                       "cluster.members lists all nodes",
                   true});
  for (const auto& folder : {v2.root_dir, v2.data_dir})
    if (folder)
      res.push_back({folder->from.name
                     + " has no effect: set node.data-dir to a new directory, "
                       "and import the data with jindou-move"});
  return res;
}

std::string comment_lines(const std::vector<note>& notes) {
  std::string out;
  for (const auto& x : notes)
    out += (x.needs_action ? "; TO DO: " : "; ") + visible(x.text) + "\n";
  return out;
}

std::string option_lines(const configuration& all) {
  std::string out;
  std::string_view open;
  for (const auto& x : option_table()) {
    auto from = all.origins.find(full_name(x));
    if (from == all.origins.end() || is_secret(x))
      continue;
    if (std::exchange(open, x.section) != x.section)
      out += "\n[" + std::string{open} + "]\n";
    out += "; " + to_string(from->second) + "\n" + std::string{x.name} + " = "
           + render(x, all.values) + "\n";
  }
  return out;
}

} // namespace

result<std::string, config_error>
converted(std::string_view text, const std::string& path, const sources& more) {
  TRY(found, read_settings(text, path, more.variables));
  auto v2 = translate(std::move(found));
  configuration all;
  all.errors = v2.errors;
  all.apply(v2.defaults);
  all.apply(v2.given);
  all.apply(more.flags);
  if (!all.errors.empty())
    return all.errors.front();
  apply_token_default(all);
  auto out = "; Converted from a wk.yaml and the WK_ variables that were set.\n"
             + comment_lines(manual_steps(v2, all.values));
  if (!all.values.http.manager_token_on)
    out += "; There is no managerToken, so anyone who can reach http.addr has "
           "full access.\n";
  out += option_lines(all);
  if (!v2.notes.empty())
    out += "\n; Notes on the settings of v2:\n" + comment_lines(v2.notes);
  return out;
}

} // namespace jindou::configs::wk
