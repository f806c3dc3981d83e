#pragma once

#include "apps/move/file/item_fields.hpp"
#include "apps/move/file/staged_items.hpp"

/// Converts what users see of Stream's items. Nothing is copied as JSON, so old
/// data cannot pose as a card, a poll or a system line. Pure.
namespace jindou::moving {

/// Sets `text` and `links` of a message, and returns its uploads.
std::vector<staged_upload> read_content(item_fields& x, staged_message& to,
                                        import_tally& tally);

/// Adds an address to a text that lacks it, because every client shows a text.
void append_address(std::string& text, std::string_view address);

/// Returns an address with `%20` for each space.
std::string without_spaces(std::string_view address);

/// True if an address is signed for a limited time.
bool is_ending_address(std::string_view address);

/// Returns the emoji of a reaction. A type without a known one stays a word.
std::string read_reaction_emoji(item_fields& x);

/// Returns a name as a profile stores it, so that a later run finds it equal.
std::string fitted_name(std::string_view name);

/// Returns the first `most` characters of a text in UTF-8.
std::string_view first_characters(std::string_view text, std::size_t most);

} // namespace jindou::moving
