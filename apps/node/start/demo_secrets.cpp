#include "apps/node/start/demo_secrets.hpp"

#include <filesystem>
#include <system_error>

namespace jindou::app {

secret_file demo_secret_file(const option_values& x) {
  return {"demo secret", secret_dir_of(x) + "/demo.secret"};
}

result<std::string, start_error> prepare_demo_secrets(const option_values& x) {
  if (!x.demo.signer_on)
    return std::string{};
  std::error_code unreadable;
  if (!std::filesystem::exists(x.jwt.secret_file, unreadable))
    if (auto made = secret_of({"JWT secret", x.jwt.secret_file}); !made)
      return made;
  return secret_of(demo_secret_file(x));
}

} // namespace jindou::app
