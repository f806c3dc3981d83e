#pragma once

#include "apps/move/file/import_tally.hpp"
#include "apps/move/file/item_reader.hpp"
#include "apps/move/file/staged_items.hpp"

/// Knows the items of Stream's import format.
namespace jindou::moving {

/// Checks one item, and adds it to `stage` as `staged_items.hpp` describes.
/// Units: `now` is in ms since 1970.
void stage_item(const json& item, const item_place& at, item_stage& stage,
                import_tally& tally, std::uint64_t now);

/// Rejects the first item that names each missing user, channel or message.
void reject_missing_items(item_stage& stage, import_tally& tally);

} // namespace jindou::moving
