#include "storage/state/rules/applying.hpp"

// Applies the commands that erase a user. Nothing proposes them yet.

namespace jindou::storage {

result<void> applying::on(const command::user_drop& /*x*/) {
  return refuse(errc::unsupported);
}

result<void> applying::on(const command::sender_drop& /*x*/) {
  return refuse(errc::unsupported);
}

result<void> applying::on(const command::control_drop& /*x*/) {
  return refuse(errc::unsupported);
}

} // namespace jindou::storage
