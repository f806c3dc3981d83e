#pragma once

#include "apps/node/cluster/secret_transfer.hpp"
#include "apps/node/start/secret_file.hpp"
#include "messages/options.hpp"

#include <array>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <vector>

namespace jindou::app {

/// The files of a `secret_set`. The path of an unused secret is empty.
using secret_files = std::array<secret_file, std::tuple_size_v<secret_set>>;

/// True if the node needs a manager token. `/backup` writes the store to any
/// folder, so it always needs the token if other machines can reach the monitor
/// port.
bool needs_manager_token(const option_values& x);

/// Returns `http.manager-token` without the white space around it, which no
/// HTTP header can carry. If the result is not empty, the node has no token
/// file. So this token enters no backup and is not sent to other members.
std::string given_manager_token(const option_values& x);

/// Returns the file that holds the manager token if none is given as a value.
secret_file manager_token_file(const option_values& x);

/// Returns the file of the secret that signs webhooks. Its path is empty if the
/// node has neither that option nor a webhook, or if `webhook.secret-text` has
/// the secret itself.
secret_file webhook_secret_file(const option_values& x);

secret_files secret_files_of(const option_values& x);

/// Returns the paths of all secret files that the options name. These include
/// the TLS keys, and the certificates without which the keys are useless.
std::vector<std::string> secret_paths_of(const option_values& x);

/// The secret files of a cluster member. The class records which of them the
/// node has generated itself, because only those may be replaced when it joins
/// a cluster. The record is the file `generated-secrets` in the data directory.
/// It holds hashes, so a file that the operator has replaced no longer counts.
class member_secrets {
public:
  /// Generates the missing files, and reads all. A file that cannot be written
  /// or read is left out. Its user reports that later. A node with a new store
  /// also waits for the optional files that it lacks.
  member_secrets(secret_files files, const std::string& data_dir,
                 bool is_new_store = false);

  const secret_set& values() const {
    return values_;
  }

  /// Reads the files again that a reload applies, which are all except the
  /// manager token and the key of Web Push. An unreadable file keeps its value.
  void reload();

  /// True if the node would take secrets from a cluster that it joins.
  bool wants_secrets() const;

  /// True until the members have agreed on the webhook secret.
  bool wants_webhook_secret() const {
    return is_generated(webhook_secret_place);
  }

  /// Returns the places of the missing optional files that a join may bring.
  std::vector<std::size_t> awaited() const;

  /// Returns the paths of the generated files that only a join replaces,
  /// separated by commas.
  std::string generated() const;

  /// The same for the secrets on which other programs depend: the manager
  /// token and the key of Web Push.
  std::string generated_for_back_end() const;

  /// True if the node has joined a cluster, but still has generated secrets.
  bool due() const {
    return stage_ == stage::due && wants_secrets();
  }

  result<void, start_error> mark_due();

  /// Writes each generated or awaited file for which `from` has a secret.
  result<void, start_error> replace(const secret_set& from);

  /// Keeps the current secrets for good, apart from a generated webhook secret.
  void keep();

  void keep_webhook_secret();

private:
  /// The record has these numbers.
  enum class stage : std::uint8_t { undecided, due, kept };

  void prepare(std::size_t i, bool is_new_store);
  bool is_wanted(std::size_t i) const;
  result<std::string, start_error> read(std::size_t i) const;
  bool is_generated(std::size_t i) const;
  std::string generated_among(std::initializer_list<std::size_t> which) const;
  result<void, start_error> save() const;

  secret_files files_;
  secret_file record_;
  secret_set values_;
  std::array<std::uint64_t, std::tuple_size_v<secret_set>> hashes_{};
  stage stage_ = stage::undecided;
};

} // namespace jindou::app
