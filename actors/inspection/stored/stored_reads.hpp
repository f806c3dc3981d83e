#pragma once

#include "actors/inspection/shell_call.hpp"
#include "messages/log/queries/browse.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

/// What the commands that read stored users and channels have in common.
namespace jindou::actors::inspection {

/// Adds the fact `stale`, and a note if it is true.
void add_stale_fact(table& to, bool stale);

/// Adds the fact `next`. `cursor` is empty on the last page.
void add_next_fact(table& to, const std::string& cursor);

/// Adds the facts that all responses end with, and fixes the order of the rows.
table with_read_facts(table x, const browsed& found, bool stale);

/// Returns the response for a read of the store that has failed.
table failed_read(errc why);

/// Like `CO_TRY(name, ...)`, but an error becomes the table of `failed_read`.
#define CO_TRY_READ(name, ...)                                                 \
  auto name##_or_error = __VA_ARGS__;                                          \
  if (!name##_or_error)                                                        \
    co_return failed_read(name##_or_error.error());                            \
  auto& name = *name##_or_error

/// Sets the page of `to` from `--after` and `--limit`.
/// Errors: returns the response if the options are invalid.
std::optional<table> read_page_options(const request& asked, browse& to);

using browsed_view = std::function<table(const browsed&)>;

/// Reads what `query` asks for, and returns the table of
/// `view`. For a list, it takes the page from `--after` and `--limit`, and adds
/// the fact `next`. It always adds the fact `stale`.
waiting<table> browse_table(shell_call& call, browse query, browsed_view view);

/// A cursor is hexadecimal, so that it needs no quotes and survives JSON even
/// if the id is not valid UTF-8.
std::string cursor_text(const browse_cursor& x);
std::optional<browse_cursor> parse_browse_cursor(std::string_view text);

constexpr option after_option{"after", option::type::text, 1, 8'192,
                              "The value `next` of the previous page"};
constexpr option prefix_option{"prefix", option::type::text, 0, 4'096,
                               "Only ids that begin with this text"};

/// The number of rows in a page if `--limit` is not given.
constexpr std::size_t browsed_rows_usual = 50;

/// Returns the value of `--prefix`, or an empty string.
std::string prefix_asked(const request& asked);

/// Formats whether `flags` has the bit `flag`.
std::string flag_cell(std::uint32_t flags, std::uint32_t flag);

/// Formats a number for which 0 means none.
std::string unless_zero(std::uint64_t x);

} // namespace jindou::actors::inspection
