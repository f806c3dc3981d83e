#pragma once

#include "apps/move/file/import_tally.hpp"
#include "apps/move/file/item_place.hpp"
#include "apps/move/json_values.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::moving {

/// Reads the fields of one item, or of an object in it. It rejects the item at
/// its first wrong value, which then reads as empty. Null is like absent. Pure.
class item_fields {
public:
  /// The node stores seconds in 32 bits.
  static constexpr auto latest_stored_ms = std::uint64_t{UINT32_MAX} * 1'000;

  /// `kind` names the object in errors and in the table, such as "message".
  item_fields(const json& object, std::string_view kind, const item_place& at,
              import_tally& tally)
      : object_(object), kind_(kind), at_(at), tally_(tally) {
    // nop
  }

  std::string_view text(const char* name);

  /// A text of at most 1,024 bytes, without control characters.
  std::string_view id(const char* name);
  std::string_view needed_id(const char* name);
  std::vector<std::string> ids(const char* name);

  /// Returns "" for anything but an address of HTTP, which then counts as left
  /// out.
  std::string_view address(const char* name);

  /// Units: ms since 1970, or 0 if it is absent.
  std::uint64_t time(const char* name, std::uint64_t latest = latest_stored_ms);

  /// Returns the digits of a time after its milliseconds, which sort as text.
  std::string rest_of_time(const char* name) const;

  bool flag(const char* name);

  /// Returns 0 for anything but a whole number.
  std::uint64_t count(const char* name);

  /// True if the item has the field, also with an empty value.
  bool has(const char* name) const;

  /// Reads an object, which is empty if it is absent.
  item_fields object(const char* name);

  /// The objects of an array.
  std::vector<item_fields> objects(const char* name, std::string_view kind);

  void reject_if(bool wrong, std::string_view why);

  /// Counts each field with a value that nothing has read as left out.
  void count_unread_fields();

  bool good() const {
    return good_;
  }

private:
  const json& take(const char* name);
  std::string_view text_value(const json& x, const char* name);
  std::string_view id_value(const json& x, const char* name);
  const json& array(const char* name);
  void reject_field(const char* name, std::string_view why);

  const json& object_;
  std::string_view kind_;
  const item_place& at_;
  import_tally& tally_;
  std::vector<std::string_view> read_;
  bool good_ = true;
};

/// Returns `x` in quotes, for an error.
std::string in_quotes(std::string_view x);

} // namespace jindou::moving
