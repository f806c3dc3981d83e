#include "apps/node/commands/restoring_user.hpp"

#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

namespace jindou::app {

std::string rejection_of_root(const std::string& data_dir) {
  struct stat x{};
  if (::geteuid() != 0 || ::stat(data_dir.c_str(), &x) != 0 || x.st_uid == 0)
    return {};
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no other thread runs yet
  const auto* known = ::getpwuid(x.st_uid);
  const auto owner = known != nullptr ? std::string{known->pw_name}
                                      : "'#" + std::to_string(x.st_uid) + '\'';
  return data_dir + " belongs to the user " + owner
         + ", who could not read the files of root. Restore as that user: "
           "sudo -E -u "
         + owner + " jindou-node ...";
}

} // namespace jindou::app
