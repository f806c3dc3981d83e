#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/chat/history/command_binding_row.hpp"
#include "messages/options.hpp"

#include <vector>

/// A *binding* lets `/message/sync` return the commands of a channel to a user.
/// With `commands_need_binding`, users begin without one. Otherwise they begin
/// with one, and only those who were unbound have a row.
namespace jindou::actors {

using command_bindings = std::vector<keyed::command_binding_row>;

/// Fills in the `after_seq` for each user and command channel.
waiting<result<void>> read_bindings(node_call& call,
                                    const option_values& options,
                                    command_bindings& all);

/// Binds the users from the next command on. One who is bound stays as it is.
waiting<result<void>> bind_commands(node_call& call,
                                    const option_values& options,
                                    command_bindings all);

/// Ends the bindings. The commands that their users have not read are lost.
waiting<result<void>> unbind_commands(node_call& call,
                                      const option_values& options,
                                      command_bindings all);

} // namespace jindou::actors
