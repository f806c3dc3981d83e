#pragma once

#include "storage/state/overlays/overlay.hpp"
#include "storage/state/state_tables.hpp"
#include "storage/state_change.hpp"

#include <string>
#include <tuple>
#include <utility>

namespace jindou::storage {

/// The users, devices and conversations of one replica. It combines the tables
/// on disk with the changes that are not durable yet.
class user_overlay final : public user_tables {
public:
  user_overlay(state_tables& tables, rep_t rep) : tables_(tables), rep_(rep) {
    // nop
  }

  result<std::optional<user_row>> user(std::string_view uid) override;
  void put(const user_row& x) override;
  result<void> drop_user(const std::string& uid) override;
  result<std::optional<device_row>> device(std::string_view uid,
                                           std::uint8_t flag) override;
  void put(const device_row& x) override;

  /// Adds the uids of this replica to `to`.
  result<void> add_names(first_names& to);

  /// Returns the devices of a user, by flag.
  result<std::vector<device_row>> devices(const std::string& uid);

  /// Returns the non-empty tokens of all devices of a user.
  result<std::vector<std::string>> tokens(const std::string& uid);
  result<std::optional<conversation_row>>
  conversation(std::string_view uid, const channel_key& channel) override;
  void put(const conversation_row& x) override;
  result<std::vector<conversation_row>>
  conversations(std::string_view uid, std::uint8_t kind,
                const channel_key& after, std::size_t limit) override;
  void drop_conversation(const std::string& uid,
                         const channel_key& channel) override;

  void seal(state_change& to);
  void done();

  /// Returns the number of rows changed since the last state checkpoint.
  std::size_t open() const {
    return users_.open() + devices_.open() + conversations_.open();
  }

private:
  using conversation_key = std::tuple<std::string, std::uint8_t, std::string>;
  using device_key = std::pair<std::string, std::uint8_t>;

  state_tables& tables_;
  rep_t rep_;
  overlay<std::string, user_row> users_;
  overlay<device_key, device_row> devices_;
  overlay<conversation_key, conversation_row> conversations_;
};

} // namespace jindou::storage
