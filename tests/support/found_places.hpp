#pragma once

#include "storage/chat/users/scans/user_removal.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <variant>

namespace jindou::test {

/// Expects that a round of an erasure in group 1 deletes as many rows after a
/// shared `user_finder` as it does with a scan of its own.
inline void expect_same_with_finder(storage::scanned_store& store,
                                    const std::string& uid, bool first_round) {
  storage::user_finder finder{store, 1, {"stranger", uid, "ben"}};
  while (finder.busy())
    ASSERT_TRUE(finder.step());
  const auto rows_with
    = [&](const std::optional<storage::user_places>& places) {
        storage::user_removal walk{store, 1, uid, first_round};
        if (places)
          walk.restrict_to(*places);
        std::size_t res = 0;
        while (walk.busy()) {
          const auto step = *walk.step();
          // The commands for the account count as no rows.
          res += step.rows + std::ranges::count_if(step.commands, [](auto& x) {
                   return std::holds_alternative<command::control_drop>(x);
                 });
        }
        return res;
      };
  EXPECT_EQ(rows_with(finder.places_of(uid)), rows_with(std::nullopt));
}

} // namespace jindou::test
