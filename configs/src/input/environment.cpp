#include "configs/src/input/environment.hpp"

#include "configs/src/parsers/scalar.hpp"
#include "configs/src/table/value.hpp"
#include "messages/text/text_encoding.hpp"

#include <algorithm>
#include <cctype>
#include <iterator>
#include <unistd.h>

namespace jindou::configs {

namespace {

constexpr std::string_view variable_prefix = "JINDOU_";

/// Variables of jindou's build and tests, which the nodes of a test inherit. A
/// name that ends with `_` is a prefix.
constexpr std::string_view test_variables[]{
  "BIN_DIR",        "CHROMIUM",   "CLUSTER_KILLS", "CLUSTER_PAUSE_MS",
  "CLUSTER_ROUNDS", "CRASH_",     "FAULT_CALLS",   "FIRST_SEED",
  "FUZZ_",          "JOBS",       "LARGE",         "METRICS",
  "MUTANT",         "MUTANT_",    "NODE",          "OLD_BIN_DIR",
  "POWER_",         "SCREENSHOT", "SEED",          "SEEDS",
  "TEST_"};

bool is_known_variable(std::string_view name) {
  auto rest = name.substr(variable_prefix.size());
  return name == config_file_variable || name == wukongim_variable
         || std::ranges::any_of(
           option_table(),
           [name](const option& x) { return variable_name(x) == name; })
         || std::ranges::any_of(test_variables, [rest](std::string_view x) {
              return x.ends_with('_') ? rest.starts_with(x) : rest == x;
            });
}

/// True for the names that Kubernetes makes for a service `jindou` or
/// `jindou-*`, such as `JINDOU_PORT` and `JINDOU_API_SERVICE_HOST`.
bool is_service_link(const std::string& name, const std::string& value) {
  return name.find("_SERVICE_") != name.npos || name.find("_PORT_") != name.npos
         || (name.ends_with("_PORT") && value.find("://") != value.npos);
}

std::string letters_of_variable(std::string name) {
  name.erase(0, variable_prefix.size());
  std::erase(name, '_');
  return lower_case(name);
}

/// Returns the variable that `name` nearly matches, or "". Back ends have short
/// names of their own, such as `JINDOU_URL`, so those must match more closely.
std::string misspelt_as(const std::string& name) {
  constexpr std::size_t long_name_letters = 14;
  const auto letters = letters_of_variable(name);
  auto least = letters.size() < long_name_letters ? edits_max : edits_max + 1;
  std::vector<std::string> known{config_file_variable, wukongim_variable};
  std::ranges::transform(option_table(), std::back_inserter(known),
                         variable_name);
  std::string res;
  for (const auto& x : known)
    if (const auto n = edits(letters, letters_of_variable(x)); n < least) {
      least = n;
      res = x;
    }
  return res;
}

std::string unknown_variable(const std::string& name) {
  auto text = name.substr(0, 100) + " is not an option and has no effect";
  auto key = lower_case(name.substr(variable_prefix.size()));
  std::ranges::replace(key, '_', '-');
  if (const auto* near = find_option(nearest_name(key)))
    text += ". Did you mean " + variable_name(*near) + "?";
  return text;
}

} // namespace

environment own_environment() {
  environment res;
  for (auto* const* i = environ; i != nullptr && *i != nullptr; ++i) {
    const std::string_view entry{*i};
    if (auto equals = entry.find('='); equals != entry.npos)
      res.emplace(entry.substr(0, equals), entry.substr(equals + 1));
  }
  return res;
}

std::string variable_value(const environment& all, const std::string& name) {
  auto i = all.find(name);
  return i == all.end() ? "" : without_white_space(i->second);
}

std::string variable_name(const option& x) {
  auto name = full_name(x);
  for (auto& c : name)
    c = c == '.' || c == '-' ? '_' : static_cast<char>(std::toupper(c));
  return std::string{variable_prefix} + name;
}

std::vector<assignment> assignments_of(const environment& all) {
  std::vector<assignment> res;
  options scratch;
  for (const auto& x : option_table()) {
    auto name = variable_name(x);
    if (!all.contains(name))
      continue;
    auto text = variable_value(all, name);
    if (!text.empty() || assign_text(x, "", scratch))
      res.push_back({&x, text, {origin::kind::variable, name}});
  }
  return res;
}

void check_unknown_variables(const environment& all, configuration& to) {
  auto& warnings = to.values.warnings;
  std::string links;
  for (const auto& [name, value] : all) {
    if (!name.starts_with(variable_prefix) || is_known_variable(name))
      continue;
    if (is_service_link(name, value))
      links += " " + name;
    else if (const auto meant = misspelt_as(name); meant.empty())
      warnings.push_back(unknown_variable(name));
    else
      to.errors.push_back({.file = name.substr(0, 100),
                           .text = "this is not an option. Did you mean "
                                   + meant
                                   + "? Correct or remove the variable"});
  }
  if (!links.empty())
    warnings.push_back("these variables are not options and have no effect "
                       "(Kubernetes sets such variables for services):"
                       + links.substr(0, 4'000));
}

std::vector<std::string> quoted_variable_warnings(const environment& all,
                                                  bool wukongim) {
  std::vector<std::string> res;
  for (const auto& [name, given] : all) {
    const auto counts = name.starts_with(variable_prefix)
                          ? is_known_variable(name)
                          : wukongim && name.starts_with("WK_");
    const auto value = counts ? without_white_space(given) : "";
    if (value.size() >= 2 && value.front() == value.back()
        && (value.front() == '"' || value.front() == '\''))
      res.push_back(name.substr(0, 100)
                    + " has quotes around its value, and they count as part "
                      "of the value. Remove them. Docker keeps the quotes in "
                      "--env-file and in a list under `environment`");
  }
  return res;
}

} // namespace jindou::configs
