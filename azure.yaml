# azd up: deploys the AppHost's manifest to Azure Container Apps. See docs/deploy.md.
name: videoplatform
services:
  app:
    language: dotnet
    project: ./VideoPlatform.AppHost/VideoPlatform.AppHost.csproj
    host: containerapp
hooks:
  prepackage:
    shell: sh
    run: deploy/build --programs --arch amd64
