#pragma once

#include "messages/basics/assert.hpp"
#include "messages/pools/views.hpp"

#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace jindou::actors::http {

/// The back end, which has all rights.
struct manager_caller {
  /// The name of its token. It is empty if the node asks for none.
  std::string token_name;
};

/// A user, who has only the rights that the row of a call gives.
struct user_caller {
  std::string uid;
  /// A JWT names no device. The flag is then that of the header
  /// `X-Device-Flag`, or 0.
  std::uint8_t device_flag = 0;
  device_level level = device_level::slave;
  /// When the JWT was issued, or 0 for a stored token. Units: seconds since
  /// 1970.
  std::int64_t jwt_issued_s = 0;
  /// The groups that a guest may watch.
  std::vector<std::string> guest_of = {};
  /// It is empty unless the call has a device token.
  std::string device_id = {};
};

/// Who makes a call. There is no default, so a call cannot get the rights of
/// the manager by omission.
class api_caller {
public:
  explicit api_caller(manager_caller x) : who_(std::move(x)) {
    // nop
  }

  explicit api_caller(user_caller x) : who_(std::move(x)) {
    // nop
  }

  bool is_manager() const {
    return std::holds_alternative<manager_caller>(who_);
  }

  bool is_user() const {
    return !is_manager();
  }

  /// Shape: `is_manager()`.
  const manager_caller& manager() const {
    JINDOU_ASSERT(is_manager());
    return std::get<manager_caller>(who_);
  }

  /// Shape: `is_user()`.
  const user_caller& user() const {
    JINDOU_ASSERT(is_user());
    return std::get<user_caller>(who_);
  }

private:
  std::variant<manager_caller, user_caller> who_;
};

} // namespace jindou::actors::http
