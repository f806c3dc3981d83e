#pragma once

#include <span>
#include <string>
#include <string_view>

/// The table of WuKongIM v2's settings. The compatibility mode and
/// `--from-wk-yaml` both use it.
namespace jindou::configs::wk {

enum class type : unsigned char { string, boolean, number, duration, list };

/// A setting of v2 or v3 that has an effect in jindou.
struct counterpart {
  std::string_view key;
  type is;
  /// Empty if the setting only changes how other settings are translated.
  std::string_view option{};
  /// The option's value for WuKongIM's default, if jindou's default differs.
  std::string_view otherwise{};
  /// Converts the setting's value to the option's value.
  std::string (*convert)(const std::string&) = nullptr;
};

/// If two rows have the same option, the later one wins.
std::span<const counterpart> counterparts();

/// Says why a setting without a counterpart has no effect. Returns "" if v2
/// does not have the setting either.
/// Shape: `key` is in lower case.
std::string_view remark_on(std::string_view key);

/// Settings that have no effect for the same reason.
struct remark_row {
  /// They are separated by spaces. A key that ends with `*` is a prefix.
  std::string_view keys;
  std::string_view remark;
};

/// Returns the remark of the first row that has `key`, or "".
std::string_view find_remark(std::span<const remark_row> rows,
                             std::string_view key);

} // namespace jindou::configs::wk
