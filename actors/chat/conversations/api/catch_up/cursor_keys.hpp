#pragma once

#include "actors/chat/conversations/api/catch_up/sealed_cursor.hpp"
#include "actors/http/api/http_call.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Reads and stores the keys of cursors, and uses them.
namespace jindou::actors::http {

using cursor_keys = std::vector<cursor_key>;

/// Returns the keys for the user `home`. It stores the
/// first one with the positions `reached`. Without a key, cursors are not
/// encrypted. Shape: the call has passed the read barrier of `home`.
waiting<result<cursor_keys>> need_cursor_keys(http_call& call, data_owner home,
                                              group_positions reached);

/// The cursor of a request, in either form.
struct given_cursor {
  /// If `sealed` has a value, this is its head.
  sync_cursor visible;
  std::optional<sealed_cursor> sealed = {};

  /// Returns no value if `text` is malformed.
  static std::optional<given_cursor> parse(std::string_view text);

  /// Returns no value if the store that has `keys` cannot have issued it.
  std::optional<sync_cursor> open(const cursor_keys& keys) const;
};

/// Returns the text for a device, or no value if the encryption fails.
std::optional<std::string> cursor_text(const sync_cursor& x,
                                       const cursor_keys& keys);

} // namespace jindou::actors::http
