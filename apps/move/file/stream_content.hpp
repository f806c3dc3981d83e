#pragma once

#include "apps/move/file/item_fields.hpp"
#include "apps/move/file/staged_items.hpp"

/// Converts what users see of Stream's items. Nothing is copied as JSON, so old
/// data cannot pose as a card, a poll or a system line. Pure.
namespace jindou::moving {

/// Sets `text`, `more` and `attachments` of a message.
void read_content(item_fields& x, const std::vector<std::string>& mentioned,
                  staged_message& to, import_tally& tally);

/// Returns the emoji of a reaction. A type without a known one stays a word.
std::string read_reaction_emoji(item_fields& x);

/// Returns the first `most` characters of a text in UTF-8.
std::string_view first_characters(std::string_view text, std::size_t most);

} // namespace jindou::moving
