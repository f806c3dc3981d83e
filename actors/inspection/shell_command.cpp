#include "actors/inspection/shell_command.hpp"

#include "actors/chat/files/inspection/file_commands.hpp"
#include "actors/chat/history/inspection/message_commands.hpp"
#include "actors/chat/push/inspection/push_commands.hpp"
#include "actors/inspection/alerts/webhook_view.hpp"
#include "actors/inspection/commands/cluster/cluster_commands.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "actors/inspection/commands/hold_commands.hpp"
#include "actors/inspection/commands/live_names.hpp"
#include "actors/inspection/commands/node_commands.hpp"
#include "actors/inspection/commands/pool_commands.hpp"
#include "actors/inspection/commands/trace_commands.hpp"
#include "actors/inspection/history/history_commands.hpp"
#include "actors/inspection/stored/social_commands.hpp"
#include "actors/inspection/stored/stored_commands.hpp"
#include "actors/inspection/user_events/event_commands.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::inspection {

std::vector<command_form> shell_command::all_forms() const {
  if (forms.empty())
    return {{usage, sentence, example}};
  return forms;
}

bool shell_command::operates(const request& asked) const {
  return needs == role::operate
         || (!asked.arguments.empty()
             && std::ranges::count(admin_arguments, asked.arguments[0]) > 0);
}

decltype(shell_command::complete)
first_words_of(std::vector<command_form> forms) {
  return [all = std::move(forms)](std::string_view begin, std::size_t) {
    std::vector<std::string> res;
    for (const auto& x : all)
      if (x.first_word().starts_with(begin))
        res.emplace_back(x.first_word());
    return res;
  };
}

void registry::add(shell_command x) {
  all_.push_back(std::move(x));
}

const shell_command* registry::find(std::string_view name) const {
  auto i = std::find_if(all_.begin(), all_.end(),
                        [&](auto& x) { return x.name == name; });
  return i == all_.end() ? nullptr : &*i;
}

namespace {

/// Adds the commands about users, channels and files.
void add_chat_commands(registry& all, const node_parts& of) {
  add_user_commands(all, of);
  add_event_commands(all, of);
  add_channel_commands(all, of);
  add_names_command(all, of);
  add_reactions_command(all, of);
  add_receipts_command(all, of);
  add_presence_command(all, of);
  add_file_commands(all, of);
}

} // namespace

registry all_commands(const node_parts& of) {
  registry all;
  add_health_commands(all, of);
  add_overview_command(all, of);
  add_chart_command(all, of);
  add_recent_command(all, of);
  add_pools_command(all, of);
  add_top_commands(all, of);
  add_connections_command(all, of);
  add_show_command(all, of);
  add_queue_command(all, of);
  add_find_command(all, of);
  add_message_commands(all, of);
  add_trace_commands(all, of);
  add_chat_commands(all, of);
  add_hold_commands(all, of);
  add_cluster_commands(all, of);
  add_member_command(all, of);
  add_upgrade_command(all, of);
  add_config_command(all, of);
  add_login_link_command(all, of);
  add_kick_command(all, of);
  add_ban_commands(all, of);
  add_erase_command(all, of);
  add_report_commands(all, of);
  add_revocations_command(all, of);
  add_quarantine_command(all, of);
  add_services_command(all, of);
  add_settle_command(all, of);
  add_busy_command(all, of);
  add_webhooks_command(all, of);
  add_backups_command(all, of);
  add_search_command(all, of);
  add_log_command(all);
  add_version_command(all, of);
  spread_over_nodes(all, of);
  add_push_commands(all, of);
  complete_live_names(all, of);
  add_help_command(all);
  return all;
}

registry known_commands() {
  return all_commands({});
}

} // namespace jindou::actors::inspection
