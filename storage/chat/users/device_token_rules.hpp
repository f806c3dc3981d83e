#pragma once

#include "messages/pools/reads.hpp"
#include "storage/state/rules/applying.hpp"
#include "storage/state/rules/rule_context.hpp"

namespace jindou::storage {

/// Applies the commands that store and revoke device tokens.
class device_token_rules : public rule_context {
public:
  device_token_rules(state& in, const record::head& head, command::applied& res,
                     applying& base)
      : rule_context(in, head, res), base_(base) {
    // nop
  }

  result<void> on(const command::device_token_put& x);
  result<void> on(const command::devices_log_out& x);

private:
  result<void> revoke(const std::string& uid, std::uint8_t flag,
                      const std::string& device_id);

  applying& base_;
};

/// Deletes the device tokens and the revoked devices of a user.
void drop_device_tokens(state& in, const std::string& uid);

/// Adds the device tokens and the revocations that a query asks for.
result<void> add_device_tokens(const fetch_user& what, state& in,
                               user_view& to);

} // namespace jindou::storage
