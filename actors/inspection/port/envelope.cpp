#include "actors/inspection/port/envelope.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

namespace jindou::actors::inspection {

namespace {

using nlohmann::json;

/// The JSON names of `kind` and `outcome`, indexed by enum value. Add new names
/// at the end.
constexpr std::array<const char*, 6> kinds{"text",     "number", "bytes",
                                           "duration", "time",   "percent"};
constexpr std::array<const char*, 5> outcomes{"ok", "failed", "usage",
                                              "refused", "unhealthy"};

/// Returns the enum value for `name`. An unknown name, for example from a newer
/// version, gives the first value.
template <class Enum, std::size_t N>
Enum named(const std::array<const char*, N>& names, const std::string& name) {
  for (std::size_t i = 0; i < N; ++i)
    if (name == names[i])
      return static_cast<Enum>(i);
  return Enum{};
}

template <class Enum, std::size_t N>
const char* name_of(const std::array<const char*, N>& names, Enum x) {
  return names[static_cast<std::size_t>(x)];
}

/// Serialises `x` and replaces invalid UTF-8, which strings from users may
/// contain.
std::string text_of(const json& x) {
  return x.dump(-1, ' ', false, json::error_handler_t::replace);
}

json parse(std::string_view text) {
  return json::parse(text, nullptr, false);
}

/// Returns 0 unless `x` is a whole number without a sign. `get_to` would cast a
/// huge floating-point number, which is undefined behaviour.
std::uint64_t count_in(const json& x) {
  return x.is_number_unsigned() ? x.get<std::uint64_t>() : 0;
}

table read_table(const json& x) {
  table res;
  res.end = named<outcome>(outcomes, x.at("outcome").get<std::string>());
  for (auto& f : x.at("facts"))
    res.facts.push_back(
      {f.at(0), f.at(1), named<kind>(kinds, f.at(2).get<std::string>())});
  for (auto& c : x.at("columns"))
    res.columns.push_back(
      {c.at(0), named<kind>(kinds, c.at(1).get<std::string>())});
  x.at("rows").get_to(res.rows);
  // Limit the size of the table. Otherwise a small input could allocate a huge
  // number of cells when the rows are padded.
  res.columns.resize(std::min<std::size_t>(res.columns.size(), 100));
  res.rows.resize(std::min(res.rows.size(), 2 * rows_max));
  for (auto& row : res.rows)
    row.resize(res.columns.size());
  res.total = count_in(x.at("total"));
  x.at("notes").get_to(res.notes);
  x.at("next").get_to(res.next);
  return res;
}

} // namespace

std::string encode(const question& x) {
  return text_of({{"version", x.version},
                  {"secret", x.secret},
                  {"who", x.who},
                  {"line", x.line},
                  {"complete", x.complete},
                  {"relayed", x.relayed}});
}

result<question, std::string> decode_question(std::string_view text) {
  if (text.size() > question_bytes_max)
    return "the request is larger than the limit of "
           + std::to_string(question_bytes_max) + " bytes";
  auto x = parse(text);
  try {
    question res;
    res.version = static_cast<std::uint32_t>(
      std::min<std::uint64_t>(count_in(x.at("version")), UINT32_MAX));
    if (res.version != envelope_version)
      return "the node uses version " + std::to_string(envelope_version)
             + " of the shell protocol, but the shell uses version "
             + std::to_string(res.version);
    x.at("secret").get_to(res.secret);
    x.at("who").get_to(res.who);
    x.at("line").get_to(res.line);
    res.complete = x.value("complete", false);
    res.relayed = x.value("relayed", false);
    return res;
  } catch (const json::exception&) {
    return std::string{"the request is not a valid jindou-shell request"};
  }
}

std::string encode(const table& x) {
  auto facts = json::array();
  for (auto& f : x.facts)
    facts.push_back({f.name, f.text, name_of(kinds, f.is)});
  auto columns = json::array();
  for (auto& c : x.columns)
    columns.push_back({c.name, name_of(kinds, c.is)});
  return text_of({{"version", envelope_version},
                  {"outcome", name_of(outcomes, x.end)},
                  {"facts", std::move(facts)},
                  {"columns", std::move(columns)},
                  {"rows", x.rows},
                  {"total", x.total},
                  {"notes", x.notes},
                  {"next", x.next}});
}

std::string encode_failure(std::string why) {
  return encode(ended(outcome::failed, std::move(why)));
}

result<table, std::string> decode_table(std::string_view text) {
  try {
    return read_table(parse(text));
  } catch (const json::exception&) {
    return std::string{"the response is not a valid jindou-node response"};
  }
}

} // namespace jindou::actors::inspection
