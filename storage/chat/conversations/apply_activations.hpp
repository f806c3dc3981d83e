#pragma once

#include "messages/chat/conversations/activation.hpp"
#include "storage/state/rules/rule_context.hpp"

#include <string>

namespace jindou::storage {

/// Keeps the activations of chats together with their index.
class activation_rules : public rule_context {
public:
  using rule_context::rule_context;

  result<void> on(const command::activation_put& x);
};

/// Deletes the activation of a chat. Returns false if it had none.
result<bool> drop_activation(state& in, const std::string& uid,
                             const channel_key& channel);

} // namespace jindou::storage
