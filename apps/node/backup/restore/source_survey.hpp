#pragma once

#include "messages/options.hpp"
#include "storage/backup/offsite/stores/object_store.hpp"
#include "storage/backup/restore/sources/source_comparison.hpp"

#include <memory>
#include <string>
#include <vector>

/// Reads the sources that the options of a node name, for `newest_data`.
namespace jindou::app {

/// `backup.dir` or `backup.url`. Only one thread at a time may use it.
class configured_source {
public:
  /// Returns those that are set, with `backup.dir` first.
  static std::vector<configured_source>
  all_of(const option_values& x,
         const storage::offsite::cancel_check& is_cancelled = {});

  const std::string& option() const {
    return option_;
  }

  const std::string& address() const {
    return address_;
  }

  /// Blocks. `is_quick` chooses `backup_source::ends`.
  /// Errors: a sentence that names the option.
  result<storage::source_content, std::string> read(bool is_quick);

private:
  using opened = storage::result<std::unique_ptr<storage::backup_source>>;

  configured_source(std::string option, std::string address, opened source);

  std::string option_;
  std::string address_;
  opened source_;
};

struct source_survey {
  std::vector<storage::source_content> sources;
  /// The errors of the sources that could not be read.
  std::vector<std::string> failures;

  void add(result<storage::source_content, std::string> x);
};

/// Reads all of each source, except the one at `known_address`.
source_survey survey_sources(const option_values& x,
                             const std::string& known_address = {});

/// Prints the failures for a command. Returns true if there is one.
bool report_failures(const source_survey& x);

/// Returns a command line of `jindou-node` for a text with advice.
std::string advised_command(const std::string& config_file,
                            const std::string& flags);

} // namespace jindou::app
