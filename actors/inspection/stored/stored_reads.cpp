#include "actors/inspection/stored/stored_reads.hpp"

#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "messages/text/hex.hpp"

#include <utility>

namespace jindou::actors::inspection {

namespace {

bool has_pages(browse::subject x) {
  return x != browse::subject::user && x != browse::subject::channel;
}

/// Returns an error message, or an empty string if the options are valid.
std::string fault_of_page_options(const request& asked, browse& to) {
  if (!asked.sort.empty())
    return "--sort is not possible, because stored data has a fixed order";
  to.limit = asked.limit;
  const auto after = asked.options.find(after_option.name);
  if (after == asked.options.end())
    return {};
  const auto cursor = parse_browse_cursor(after->second);
  if (!cursor || !has_pages(to.what))
    return "--after must be the value `next` of the previous page";
  to.after = *cursor;
  return {};
}

} // namespace

void add_stale_fact(table& to, bool stale) {
  to.facts.push_back({"stale", yes_or_no(stale)});
  if (stale)
    to.notes.emplace_back("This node cannot confirm that it is up to date, so "
                          "recent changes may be missing. See `raft`.");
}

void add_next_fact(table& to, const std::string& cursor) {
  to.facts.push_back({"next", cursor});
  if (!cursor.empty())
    to.notes.emplace_back(
      "More rows follow. Pass the value of `next` as --after to see them.");
}

table with_read_facts(table x, const browsed& found, bool stale) {
  add_stale_fact(x, stale || found.partial);
  if (found.partial)
    x.notes.emplace_back("The data of a corrupt group is missing. See `raft`.");
  // Dropping or moving a row would make the cursor wrong.
  x.arranged = true;
  x.total = x.rows.size();
  return x;
}

table failed_read(errc why) {
  if (why == errc::busy)
    return ended(outcome::failed, "the node is busy. Try again later.");
  return ended(outcome::failed,
               "cannot read the store: " + std::string{to_string(why)});
}

std::optional<table> read_page_options(const request& asked, browse& to) {
  auto fault = fault_of_page_options(asked, to);
  if (fault.empty())
    return std::nullopt;
  auto res = ended(outcome::usage, std::move(fault));
  res.arranged = true; // Otherwise `--sort` fails with another message.
  return res;
}

waiting<table> browse_table(shell_call& call, browse query, browsed_view view) {
  if (auto fault = read_page_options(call.asked, query))
    co_return *std::move(fault);
  CO_TRY_READ(found, co_await call.read(query));
  auto res = view(found);
  if (const auto& next = found.next; has_pages(query.what))
    add_next_fact(res, next ? cursor_text(*next) : "");
  co_return with_read_facts(std::move(res), found, call.stale());
}

std::string cursor_text(const browse_cursor& x) {
  const std::string head{static_cast<char>(x.kind),
                         static_cast<char>(x.key.type)};
  const auto bytes = head + x.key.id;
  return hex_of(std::as_bytes(std::span{bytes}));
}

std::optional<browse_cursor> parse_browse_cursor(std::string_view text) {
  const auto parsed = parse_hex(text);
  if (!parsed || parsed->size() < 3)
    return std::nullopt;
  const std::string bytes{as_text(*parsed)};
  return browse_cursor{static_cast<std::uint8_t>(bytes[0]),
                       {static_cast<std::uint8_t>(bytes[1]), bytes.substr(2)}};
}

std::string prefix_asked(const request& asked) {
  const auto i = asked.options.find(prefix_option.name);
  return i == asked.options.end() ? std::string{} : i->second;
}

std::string flag_cell(std::uint32_t flags, std::uint32_t flag) {
  return yes_or_no((flags & flag) != 0);
}

std::string unless_zero(std::uint64_t x) {
  return x == 0 ? std::string{} : std::to_string(x);
}

} // namespace jindou::actors::inspection
