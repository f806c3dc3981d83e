#include "apps/node/backup/restore/source_survey.hpp"

#include "apps/node/backup/offsite/offsite_options.hpp"
#include "apps/node/commands/command_output.hpp"
#include "messages/text/visible_text.hpp"
#include "storage/backup/offsite/offsite_source.hpp"
#include "storage/backup/restore/sources/local_source.hpp"

#include <filesystem>
#include <utility>

namespace jindou::app {

namespace {

constexpr auto option_of_local_source = "backup.dir";

/// A `backup.dir` that is absent or has no backup is no failure.
storage::result<std::vector<storage::restorable_span>>
or_none(storage::result<std::vector<storage::restorable_span>> x,
        const std::string& option) {
  if (!x && option == option_of_local_source
      && storage::offsite::is_loss(x.error()))
    return std::vector<storage::restorable_span>{};
  return x;
}

} // namespace

configured_source::configured_source(std::string option, std::string address,
                                     opened source)
    : option_(std::move(option)),
      address_(std::move(address)),
      source_(std::move(source)) {
  // nop
}

std::vector<configured_source>
configured_source::all_of(const option_values& x,
                          const storage::offsite::cancel_check& is_cancelled) {
  using storage::offsite::archive;
  std::vector<configured_source> res;
  if (!x.backup.dir.empty())
    res.push_back({option_of_local_source, x.backup.dir,
                   std::unique_ptr<storage::backup_source>{
                     std::make_unique<storage::local_source>(x.backup.dir)}});
  if (x.backup.url.empty())
    return res;
  const auto access = offsite::access_to(x.backup.url, x);
  res.push_back({"backup.url", x.backup.url,
                 access ? opened{storage::offsite::source_in(
                            archive{access->for_node(""), is_cancelled}, {})}
                        : opened{access.error()}});
  return res;
}

result<storage::source_content, std::string>
configured_source::read(bool is_quick) {
  const auto failure = [this](const storage::error& x) {
    return "cannot compare with " + option_ + ": "
           + visible(storage::offsite::text_of(x));
  };
  if (!source_)
    return failure(source_.error());
  auto& from = **source_;
  auto spans = or_none(is_quick ? from.ends() : from.spans(), option_);
  auto remains = spans ? or_none(from.remains(), option_) : spans;
  if (!remains)
    return failure(remains.error());
  return storage::source_content{option_, address_, *std::move(spans),
                                 *std::move(remains)};
}

void source_survey::add(result<storage::source_content, std::string> x) {
  if (x)
    sources.push_back(*std::move(x));
  else
    failures.push_back(x.error());
}

source_survey survey_sources(const option_values& x,
                             const std::string& known_address) {
  source_survey res;
  for (auto& one : configured_source::all_of(x))
    if (std::error_code code;
        one.address() != known_address
        && !std::filesystem::equivalent(one.address(), known_address, code))
      res.add(one.read(false));
  return res;
}

bool report_failures(const source_survey& x) {
  for (const auto& text : x.failures)
    complain(text);
  return !x.failures.empty();
}

std::string advised_command(const std::string& config_file,
                            const std::string& flags) {
  return visible(
    "jindou-node "
    + (config_file.empty() ? "" : "--config-file=" + config_file + ' ')
    + flags);
}

} // namespace jindou::app
